<script lang="ts">
  import { t } from '../office/words'
  import type { Removal } from './removal'

  // What is left to do with a node that was just removed.
  let { removal }: { removal: Removal } = $props()
  const isErased = $derived(removal.erasure === 'erased')
</script>

<p role="status" class={isErased ? 'fine' : 'problem'}>
  <span aria-hidden="true">{isErased ? '✓' : '▲'}</span>
  {t(`removed.${removal.erasure}`, { name: removal.name })}
  {t('removed.disk')}
</p>
