<!-- A warning about a written entry, with the way to the entry under which its person is still listed. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { word } from '../lib/words.svelte'
  import { t } from '../office/words'
  import { to } from '../shell/route.svelte'
  import Note from '../ui/Note.svelte'

  let { of }: { of: Schemas['Warning'] } = $props()
  const { code, detail } = $derived(of)
  const successor = $derived(code === 'still_listed' && /[A-Z]{3}-[0-9a-f-]{36}/.exec(detail)?.[0])
</script>

<Note role="alert">
  {word('warning', code, detail)}
  {#if successor}<a class="back" href={to('entries', successor)}>{t('entry.successor')}</a>{/if}
</Note>
