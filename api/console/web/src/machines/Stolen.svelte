<!-- Reports a node or an edge post as stolen. -->
<script lang="ts">
  import { answer, api } from '../lib/api'
  import Cost from '../office/Cost.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import Input from '../office/parts/Input.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'

  /** machine is what the node knows it by: a post's name, a node's id, or the incident of an earlier report. */
  type Props = { name: string; machine: string; kind: 'node' | 'post' | 'since'; changed: () => unknown }
  let { name, machine, kind, changed }: Props = $props()
  const sending = new Sending()
  let isAsking = $state(false)
  let since = $state('')
  const title = $derived(t(kind === 'since' ? 'stolen.since' : 'stolen.of', { name }))

  async function reportTheft(): Promise<boolean> {
    // A time that can't be read goes as it was typed, for the node to refuse.
    const time = new Date(since)
    const body = { machine, since: isNaN(time.getTime()) ? since || undefined : time.toISOString() }
    const theft = await sending.run(body, (_, signal) => answer(api.POST('/v1/cluster/thefts', { body, signal })))
    if (theft) changed()
    return Boolean(theft)
  }
</script>

<button type="button" class="quiet" aria-label={title} onclick={() => (isAsking = true)}>
  {kind === 'since' ? title : t('stolen.go')}
</button>
{#if isAsking}
  <Ask {title} go={t('stolen.go')} {sending} submit={reportTheft} close={() => (isAsking = false)}>
    {#if kind !== 'since'}<Cost change={{ stolen: machine }} /><p>{t(`stolen.${kind}`)}</p>{/if}
    <Input label={t('stolen.since')} at="/since" type="datetime-local" bind:value={since} hint={t('stolen.since.hint')} />
  </Ask>
{/if}
