<!-- The first four figures that the reader's role has. -->
<script lang="ts">
  import { horizonDays } from '../list/review/horizon'
  import { age, join, number, type Schemas, session, Stat, t, to } from '../office/kit'
  import { formatCount } from './counts'
  import { isTroubled, type Present, type Unit } from './units'

  // present is undefined while it is not known, and for those who may not know it.
  type Props = { status?: Schemas['ClusterStatus']; day?: Schemas['Today']; present?: Present[]; edges: Unit[]; knowsPosts: boolean }
  let { status, day, present, edges, knowsPosts }: Props = $props()
  const format = (n?: number): string => (n === undefined ? '–' : number(n))
  const held = $derived(present?.filter((one) => one.isHeld))
  const waiting = $derived(present?.filter((one) => !one.isHeld))
  const troubled = $derived(edges.filter(isTroubled).length)
  const [due, incidents] = $derived([status?.deadlines?.review_due_soon, status && (status.incidents?.length ?? 0)])
  const decides = session.may('verdicts.decide')
  const queueAddress = decides ? to('second') : undefined

  function describeFirst(all: Present[] = []): string {
    const [first] = [...all].sort((a, b) => a.since - b.since)
    return first ? [first.post, age(session.nodeNow - first.since)].filter(Boolean).join(' · ') : ''
  }

  const stats = $derived([
    session.may('statistics.exact') && {
      label: t('stat.searches'), figure: day ? formatCount(day.all, 'searches') : '–', href: to('today', 'activity'),
      note: day && join(
        day.all.total.referrals !== undefined && t('stat.referrals', { n: formatCount(day.all, 'referrals') }),
        day.specimens && t('today.specimens', { n: day.specimens }),
      ),
    },
    decides && { label: t('stat.waiting'), figure: format(waiting?.length), note: describeFirst(waiting), href: queueAddress },
    (decides || session.may('entries.write')) &&
      { label: t('stat.held'), figure: format(held?.length), note: describeFirst(held), href: queueAddress },
    knowsPosts && edges.length > 0 && {
      label: t(session.may('cluster.manage') ? 'stat.posts' : 'stat.heard'), href: to('nodes', 'posts'),
      figure: `${edges.filter((unit) => unit.tone === 'good').length} / ${edges.length}`,
      note: troubled ? t('stat.troubled', { n: troubled }) : t('stat.edges'), tone: troubled ? 'danger' as const : undefined,
    },
    { label: t('stat.entries'), figure: format(status?.stamp.entries), href: session.may('entries.read') ? to('entries') : undefined },
    session.may('entries.write') && !status?.home &&
      { label: t('entries.due.review', { n: horizonDays }), figure: format(due), href: to('entries', 'due') },
    session.may('incidents.read') && { label: t('stat.incidents'), figure: format(incidents), href: to('cases') },
  ].filter((stat) => !!stat).slice(0, 4))
</script>

<div class="stats">{#each stats as stat (stat.label)}<Stat {...stat} />{/each}</div>
