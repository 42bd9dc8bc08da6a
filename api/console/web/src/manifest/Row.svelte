<script lang="ts">
  import Action from '../lead/Action.svelte'
  import Evidence from '../lead/Evidence.svelte'
  import { groupByPerson } from '../lead/outcome'
  import Warnings from '../lead/Warnings.svelte'
  import Instruction from '../referral/Instruction.svelte'
  import { findOverride } from '../referral/standing'
  import { advice, colon, Tag, to, word } from '../shell/kit'
  import Absent from '../stop/Absent.svelte'
  import Remarks from './Remarks.svelte'
  import Requests from './Requests.svelte'
  import { screening } from './screening.svelte'
  import { describePerson, hasPage, type Traveller } from './travellers'
  import { t } from './words'

  // One traveller in the result. A printed row says enough to find the traveller and to know what to do.
  let { traveller }: { traveller: Traveller } = $props()
  const name = $derived(traveller.person.name || t('lead.nameless'))
  const needsVerdict = $derived(traveller.outcome === 'refer' && Object.keys(screening.getForms(traveller)).length > 0)
  const decided = $derived(!screening.listOpenForms(traveller).length)
  const forms = $derived(screening.getForms(traveller))
  /** A referral of the passenger, while nobody has confirmed any of his leads. */
  const waiting = $derived.by(() => {
    const referred = Object.values(forms).filter((form) => form.said)
    const isSeen = referred.some((form) => form.status === 'confirmed' || form.record?.awaits)
    return isSeen ? undefined : referred.find((form) => form.status === 'possible' && !form.refersOnly)
  })
  /** What the node says of a lead that was closed here without a conclusion. */
  const closed = $derived(Object.values(forms).find((form) => form.said === 'inconclusive' && !form.answer)?.record?.instruction)
</script>

{#snippet decision(id: string)}
  {const answer = $derived(forms[id]?.answer)}
  {#if answer}
    <div class="order-box" data-order={findOverride(answer)}><Instruction record={answer} name="" /></div>
  {/if}
{/snippet}

<li class="card">
  <p class="who">
    {#if hasPage(traveller)}<a href={to('manifest', String(traveller.position))}><bdi>{name}</bdi></a>
    {:else}<strong><bdi>{name}</bdi></strong>{/if}
    {#if needsVerdict}<Tag tone={decided ? 'good' : 'danger'}>{t(decided ? 'manifest.handled' : 'manifest.todo')}</Tag>{/if}
    {#if traveller.outcome === 'need_more' || traveller.outcome === 'not_screened'}
      <Tag tone={traveller.outcome === 'need_more' ? 'calm' : 'warn'}>{t(`manifest.tag.${traveller.outcome}`)}</Tag>
    {/if}
  </p>
  <p class="hint">
    {[
      t('manifest.place', { position: traveller.position, line: traveller.line }),
      traveller.sheet,
      traveller.person.role === 'crew' && t('manifest.crew'),
      describePerson(traveller.person),
    ].filter(Boolean).join(' · ')}
  </p>
  {#if traveller.outcome === 'refer'}
    {#each groupByPerson(traveller.candidates) as person (person[0].entry_id)}
      {const [candidate] = $derived(person)}
      {const warrants = $derived(person.map((one) => ({ candidate: one, record: forms[one.entry_id]?.record })))}
      <p>{t('manifest.lead')}{colon()}<bdi>{candidate.names[0]?.full ?? word('category', candidate.category)}</bdi></p>
      <Evidence persons={[candidate.person]} part="doubts" />
      {#each warrants as warrant (warrant.candidate.entry_id)}
        {@render decision(warrant.candidate.entry_id)}
        <Action {...warrant} />
      {/each}
      <Warnings {warrants} />
    {/each}
  {/if}
  {#each traveller.documents ?? [] as found, i (i)}
    <p class="action">{found.number}{colon()}{forms[found.report_id]?.answer ? '' : advice(found.notice)}</p>
    {@render decision(found.report_id)}
  {/each}
  {#if waiting}<Absent form={waiting} />{:else if closed}<p role="status">{advice(closed.advice)}</p>{/if}
  <Requests {traveller} />
  {#if traveller.outcome === 'none' && traveller.cleared}<p>{advice(traveller.cleared.advice)}</p>{/if}
  <Remarks {traveller} />
</li>
