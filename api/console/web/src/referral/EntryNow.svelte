<script lang="ts">
  import { session } from '../account/session.svelte'
  import type { Schemas } from '../lib/api'
  import { advice, age, colon, country, t, word } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'
  import { type Facts, readEnding, readFacts } from './facts'
  import { referrals } from './referrals.svelte'
  import type { Standing } from './standing'

  // Says what has changed in a record's entry since the search, and why the node's knowledge of it may be out of date.
  // The node's notice of a cut link or a conflict comes first.
  // before is the entry as the lead showed it. It reveals changes in a partner's entry, which the node does not list.
  let { record, before }: { record: Standing; before?: Schemas['Candidate'] } = $props()

  function wordChanges(now: Facts) {
    const fields = [
      before && now.action && before.action !== now.action && 'action',
      before && String(before.warnings ?? []) !== String(now.warnings ?? []) && 'warnings',
      ...(now.changes ?? []).map((change) => change.field),
    ]
    const names = fields.map((field, i) => field && fields.indexOf(field) === i && word('now.field', field, word('column', field, ''))).filter(Boolean)
    return t('now.changed') + (names.length ? colon() + names.join(', ') : '')
  }

  const lines = $derived.by(() => {
    const now = readFacts(record)
    const notice = record.instruction?.notice && advice(record.instruction.notice)
    if (!now || readEnding(record)) return notice ? [notice] : []
    const silence = referrals.items?.some((r) => r === record) ? Math.max(0, session.now - referrals.heard) : 0
    const owner = now.stamp.partners?.find((p) => record.entry_id.startsWith(p.origin) && (p.late || p.quarantine))
    const isInDoubt = now.unknown || now.may_have_expired
    const isCut = !(now.stamp.connected && referrals.current && session.reachable)
    const isOutageSaid = notice && session.reachable
    // The header says that the link is down. What that means for a measure comes with the order.
    const isOnlyComparing = record.receipt && !record.conflict && !record.instruction?.has_dissent && !now.stamp.connected
    return [
      !isOnlyComparing && notice,
      isCut && !isOutageSaid && t('now.cut', { age: age(now.stamp.age_ms + silence) }),
      isInDoubt && record.status === 'possible' && record.instruction && advice(record.instruction.advice),
      now.changed && wordChanges(now),
      owner && t('now.late', { country: country(owner.origin), age: age(owner.age_ms + silence) }),
    ].filter(Boolean)
  })
</script>

{#each lines as line, i (i)}<p class="problem entry-note"><Icon /> {line}</p>{/each}
