<!-- Reports a node or an edge post as stolen, or adds the time to an earlier report. -->
<script lang="ts">
  import { Act, answer, api, Input, t } from '../office/kit'

  /** machine is what the node knows it by: a post's name, a node's id, or the incident of an earlier report. */
  type Props = { name: string; machine: string; kind: 'node' | 'post' | 'since'; changed: () => unknown; close?: () => void }
  let { name, machine, kind, changed, close }: Props = $props()
  let since = $state('')
  // A time that can't be read goes as it was typed, for the node to refuse.
  const body = $derived({ machine, since: isNaN(Date.parse(since)) ? since || undefined : new Date(since).toISOString() })
  const words = $derived(kind === 'since'
    ? { label: t('stolen.date') }
    : { label: t('node.stolen.of', { name }), help: t(`${kind}.stolen.help`), cost: { stolen: machine } })
</script>

<Act {...words} look={kind === 'post' ? 'row' : undefined} {body} done={changed} {close}
  send={({ signal }) => answer(api.POST('/v1/cluster/thefts', { body, signal }))}>
  <Input label={t('stolen.since')} at="/since" type="datetime-local" bind:value={since} hint={t('stolen.since.hint')} />
</Act>
