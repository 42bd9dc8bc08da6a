<!-- Names the selected rows, and then does one thing to each. After a refusal the rest stay selected. -->
<script lang="ts" generics="Row extends { id: string }, Filters extends Record<string, string>">
  import type { Snippet } from 'svelte'
  import Ask from '../parts/Ask.svelte'
  import { Sending } from '../send.svelte'
  import { t } from '../words'
  import type { Place } from './place.svelte'

  type Props = {
    place: Place<Row, Filters>
    title: string
    help?: string
    asksReason?: boolean
    name: (row: Row) => string | undefined
    act: (row: Row, reason: string, key: string, signal: AbortSignal) => Promise<object>
    close: () => void
    children?: Snippet
  }
  let { place, title, help, asksReason = false, name, act, close, children }: Props = $props()
  const sending = new Sending()

  async function actOnAll(reason: string): Promise<boolean> {
    for (const row of place.selected) {
      if (!(await sending.run([row.id, reason], (key, signal) => act(row, reason, key, signal)))) return false
      place.select([row], false)
    }
    return true
  }

  function stop(): void {
    sending.cancel()
    close()
  }
</script>

<Ask {title} go={title} {sending} submit={actOnAll} close={stop} reason={asksReason ? t('reason') : undefined} hint={t('reason.hint')}>
  {#if help}<p>{help}</p>{/if}
  <p role="status"><strong>{t('table.left', { n: place.selected.length })}</strong></p>
  <p>{#each place.selected as row, i (row.id)}{i ? ', ' : ''}<bdi>{name(row)}</bdi>{/each}</p>
  {@render children?.()}
</Ask>
