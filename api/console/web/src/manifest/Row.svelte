<script lang="ts">
  import Action from '../lead/Action.svelte'
  import Evidence from '../lead/Evidence.svelte'
  import { groupByPerson, isConcealed } from '../lead/outcome'
  import Warnings from '../lead/Warnings.svelte'
  import Instruction from '../referral/Instruction.svelte'
  import { findOverride } from '../referral/standing'
  import { advice, colon, Tag, word } from '../shell/kit'
  import Absent from '../stop/Absent.svelte'
  import { looks, type Passenger } from './passenger.svelte'
  import Remarks from './Remarks.svelte'
  import { t } from './words'

  // One passenger in the result. A printed row says enough to find the traveller and to know what to do.
  let { passenger }: { passenger: Passenger } = $props()
  const { row, name, state, ticket, address, toDesk } = $derived(passenger)
  const { remaining: lead, verdicts, forms, order, earlier, undecided, outcome } = $derived(passenger.check)
  const persons = $derived(lead.outcome === 'refer' ? groupByPerson(lead.candidates.filter((c) => !isConcealed(c))) : [])
  /** This officer's referral of the passenger, while nobody has seen the traveller or confirmed any lead. */
  const expected = $derived.by(() => {
    const isSeen = passenger.atDesk || forms.some((form) => form.status === 'confirmed' || form.record?.awaits)
    return isSeen ? undefined : forms.find((form) => form.said && form.status === 'possible' && !form.refersOnly)
  })
</script>

<li class="card">
  <p class="who">
    {#if address}<a href={address}><bdi>{name}</bdi></a>{:else}<strong><bdi>{name}</bdi></strong>{/if}
    {#if ticket}<b class="ticket">№ {ticket}</b>
    {:else if state !== 'warned' && state !== 'none'}<Tag tone={looks[state][1]}>{t(`manifest.state.${state}`)}</Tag>{/if}
  </p>
  <p class="hint">
    {[
      t('manifest.place', { position: row.position, line: row.line }),
      row.sheet,
      row.person.role === 'crew' && t('manifest.crew'),
      passenger.papers,
    ].filter(Boolean).join(' · ')}
  </p>
  {#if order}
    <div class="order-box" data-order={findOverride(order) ?? (order.stop?.held ? 'act' : undefined)}>
      <Instruction record={order} name="" ticket={false} />
    </div>
  {:else if state === 'done'}
    <p>{t('manifest.desk.short')}{colon()}{outcome === 'none' ? t('lead.title', { n: 0 }) : word('lead.title', outcome)}</p>
  {/if}
  {#if earlier.length}<p><strong>{t('again.question')}</strong></p>{/if}
  {#each persons as person (person[0].entry_id)}
    {const [candidate] = $derived(person)}
    {const warrants = $derived(person.map((one) => ({ candidate: one, record: verdicts[one.entry_id]?.record })))}
    <p>{t('lead')}{colon()}<bdi>{candidate.names[0]?.full ?? word('category', candidate.category)}</bdi></p>
    <Evidence persons={[candidate.person]} part="doubts" />
    {#each warrants as warrant (warrant.candidate.entry_id)}<Action {...warrant} />{/each}
    <Warnings {warrants} />
  {/each}
  {#each lead.documents ?? [] as found, i (i)}
    <p class="action">{found.number}{verdicts[found.report_id]?.answer ? '' : colon() + advice(found.notice)}</p>
  {/each}
  {#if lead.outcome === 'none' && lead.cleared}<p>{advice(lead.cleared.advice)}</p>{/if}
  <Remarks {passenger} />
  {#if expected}<Absent form={expected} />{/if}
  {#if passenger.isOpen && !undecided.length}<a class="button" href={toDesk.href} onclick={toDesk.onclick}>{toDesk.label}</a>{/if}
</li>
