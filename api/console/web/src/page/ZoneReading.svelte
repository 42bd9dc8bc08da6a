<script lang="ts">
  import { Check } from 'lucide'
  import { untrack } from 'svelte'
  import { traveller } from '../desk/traveller.svelte'
  import { advice, answer, api, country, date, Icon, Refused, type Schemas } from '../shell/kit'
  import { t } from './words'

  // What the node reads in the lines of the form, and what is wrong with them. complete tells that none is missing.
  let { lines, complete }: { lines: string[]; complete: boolean } = $props()
  let reading = $state.raw<Schemas['MrzReading'] | null>(null)
  let refused = $state.raw<Schemas['Advice'] | null>(null)
  let read = ''
  let soon: ReturnType<typeof setTimeout> | undefined

  const expired = $derived(reading?.result.advice?.find((a) => a.code === 'document_expired'))
  const doubtful = $derived(Boolean(traveller.form.currentReading?.doubts.length))
  const wrong = $derived(reading?.result.checks.some((c) => c.status === 'wrong') ?? false)

  // It is read as soon as it is whole.
  $effect(() => {
    const text = lines.join('\n')
    if (text === read) return
    reading = refused = null
    read = '' // an answer that still comes is to other lines
    traveller.form.anyway = false
    if (complete) lookSoon(text)
    return () => clearTimeout(soon)
  })

  /** A photo on its way has the link first. Its search reads the lines too. */
  function lookSoon(text: string) {
    const isLinkBusy = () => traveller.camera.coming || (traveller.camera.photo && traveller.state === 'sending')
    soon = setTimeout(() => (isLinkBusy() ? lookSoon(text) : look(text)), 150)
  }

  // A scan whose lines lack their fillers may not look whole, and yet the officer needs to see which digit is wrong.
  $effect(() => {
    if (traveller.request?.problem?.problem.code === 'mrz_check_digit') untrack(() => look(lines.join('\n')))
  })

  async function look(text: string) {
    if (!text || text === read) return
    read = text
    try {
      const got = await answer(api.POST('/v1/mrz', { body: { lines: text.split('\n') } }))
      if (read === text) reading = got
    } catch (e) {
      // The search says it again; while the link is down nothing can be read.
      if (e instanceof Refused && read === text) refused = e.problem.errors?.[0]?.advice ?? e.problem.advice ?? null
      else read = ''
    }
  }
  function take(p: Schemas['MrzProposal']) {
    traveller.form.zone = p.lines.join('\n')
    traveller.changed()
  }
  const wordRepair = ({ pointer, position, from, to }: Schemas['MrzProposal']['repairs'][number]) =>
    t('zone.repair', { line: Number(pointer.split('/').pop()) + 1, place: position + 1, from, to })
  const person = (r: Schemas['MrzResult']) => [r.surname, r.given].filter(Boolean).join(', ')
</script>

<svelte:window onfocusout={(e) => (e.target as Element).id === 'zone' && look(lines.join('\n'))} />

<div aria-live="polite">
  {#if refused}<p class="problem"><Icon /> {advice(refused)}</p>{/if}
  {#if reading}
    {const r = $derived(reading.result)}
    <dl class="read">
      {#if person(r)}<div><dt>{t('zone.name')}</dt><dd>{person(r)}</dd></div>{/if}
      {#if r.birth?.date}<div><dt>{t('zone.birth')}</dt><dd>{date(r.birth.date)}</dd></div>{/if}
      {#if r.number}<div><dt>{t('zone.number')}</dt><dd>{[r.number, ...(r.other_numbers ?? [])].join(' · ')}</dd></div>{/if}
      {#if r.nationality}<div><dt>{t('papers.nationality')}</dt><dd>{country(r.nationality)}</dd></div>{/if}
      {#if r.expiry}<div><dt>{t('zone.expiry')}</dt><dd>{date(r.expiry)}</dd></div>{/if}
    </dl>
    {#if expired}<p class="problem"><strong><Icon /> {advice(expired.advice)}</strong></p>{/if}
    {#if reading.consistent}
      {#if !expired && !doubtful}<p class="fine"><Icon of={Check} /> {t('zone.good')}</p>{/if}
    {:else}
      <div class="problem" {@attach (fault) => void (traveller.request?.problem && fault.scrollIntoView({ block: 'center' }))}>
        <strong><Icon /> {t('zone.bad')}</strong>
        <ul>{#each r.advice?.filter((a) => a !== expired) ?? [] as a (a.code)}<li>{advice(a.advice)}</li>{/each}</ul>
      </div>
    {/if}
    {#if reading.proposals.length}
      <p>{t('zone.other')}</p>
      <ul class="proposals">
        {#each reading.proposals.slice(0, 3) as p (p.lines.join())}
          <li>
            <span>{p.repairs.map(wordRepair).join(' · ')}</span>
            <button type="button" onclick={() => take(p)}>{t('zone.take')}</button>
          </li>
        {/each}
      </ul>
    {/if}
    {#if wrong}
      <label class="check"><input type="checkbox" bind:checked={traveller.form.anyway} /> {t('zone.anyway')}</label>
    {/if}
  {/if}
</div>
