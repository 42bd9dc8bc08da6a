<!-- A warning about a written entry, with the way to the entry under which its person is still listed. -->
<script lang="ts">
  import { Note, type Schemas, t, to, word } from '../office/kit'

  let { of }: { of: Schemas['Warning'] } = $props()
  const { code, detail } = $derived(of)
  const successor = $derived(code === 'still_listed' && /[A-Z]{3}-[0-9a-f-]{36}/.exec(detail)?.[0])
</script>

<Note role="alert">
  {word('warning', code, detail)}
  {#if successor}<a class="back" href={to('entries', successor)}>{t('entry.successor')}</a>{/if}
</Note>
