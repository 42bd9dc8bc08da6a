<!-- Whether the person will be found, by what the matcher and the feeds say of his warrants in force, and what would help. -->
<script lang="ts">
  import { conditions, missesNewPassport } from '../list/alerts/counts'
  import { advice, Card, country, listed, Row, t, to } from '../office/kit'
  import { isOwnerUnknown } from './told'
  import { mayChange, type Wanted } from './wanted.svelte'

  let { wanted }: { wanted: Wanted } = $props()
  const faceConditions = ['good', 'weak', 'suspended', 'minor', 'no_photo'] as const
  // One warrant that finds him is enough, so the best one counts.
  const byName = $derived(conditions.flatMap((when) => wanted.inForce.filter((e) => e.alerts === when))[0])
  const byFace = $derived(faceConditions.find((when) => wanted.inForce.some((e) => e.by_face === when)))
  const findTab = (tab: string) => (wanted.inForce.filter(mayChange).map(({ id }) => to('entries', `${id}/${tab}`)))[0]

  const nameNote = $derived(byName && [
    t(`alerts.${byName.as_namesake ? 'namesake' : byName.alerts!}.help`),
    byName.displaced && t('alerts.displaced'),
    byName.relies_on_word && t('alerts.word.help'),
    byName.to_add?.length && `${t('alerts.add')} ${byName.to_add.map((one) => advice(one.advice)).join(' ')}`,
  ].filter(Boolean).join(' '))

  const reach = $derived.by(() => {
    const lists = wanted.holders.value ?? []
    const posts = lists.flatMap((list) => list.edge_posts ?? [])
    const holders = lists.flatMap((list) => list.items)
    const all = [...new Set(posts.map((post) => post.name))]
    const lacking = all.filter((name) => !posts.some((post) => post.name === name && post.state === 'holds'))
    const abroad = [...new Set(holders.filter((holder) => holder.state === 'holds').map((holder) => country(holder.partner)))]
    const awaited = holders.filter((holder) => holder.state === 'may_hold').map((holder) => country(holder.partner))
    const late = [...new Set([...lacking, ...awaited.filter((name) => !abroad.includes(name))])]
    const note = [
      all.length ? t('findable.posts', { n: all.length - lacking.length, all: all.length }) : t('findable.centre'),
      abroad.length ? t('findable.abroad', { countries: listed(abroad) }) : !awaited.length && t('findable.home'),
      late.length && t('findable.late', { names: late.slice(0, 5).join(', ') + (late.length > 5 ? '…' : '') }),
    ]
    return lists.length ? { isWhole: !late.length, note: note.filter(Boolean).join(' ') } : undefined
  })

  // A post confirms a change within seconds. Each look is audited, so it is repeated only once.
  const isAwaited = $derived(reach?.isWhole === false)
  $effect(() => {
    const timer = isAwaited ? setTimeout(() => void wanted.holders.look(), 8000) : undefined
    return () => clearTimeout(timer)
  })
</script>

{#if wanted.isWhole && (byName || wanted.inForce.every(isOwnerUnknown))}
  <Card title={t('findable.title')}>
    <ul class="rows">
      {#if byName}
        {const isSure = $derived(!missesNewPassport(byName.alerts) && !byName.relies_on_word)}
        <Row tone={isSure ? 'good' : 'warn'} title={t('findable.name')} note={nameNote}
          href={isSure ? undefined : findTab('edit-identity')} />
      {:else if wanted.inForce.length}
        <Row tone="plain" title={t('person.unknown')} note={t('person.unknown.help')} href={findTab('edit-identity')} />
      {:else}
        <Row tone="plain" title={t('no')} note={t('findable.never')} />
      {/if}
      {#if byFace}
        <Row tone={byFace === 'good' ? 'good' : 'warn'} title={t('findable.face')} note={t(`findable.face.${byFace}`)}
          href={byFace === 'weak' || byFace === 'no_photo' ? findTab('identity') : undefined} />
      {/if}
      {#if reach}<Row tone={reach.isWhole ? 'good' : 'warn'} title={t('findable.where')} note={reach.note} href={findTab('sharing')} />{/if}
    </ul>
  </Card>
{/if}
