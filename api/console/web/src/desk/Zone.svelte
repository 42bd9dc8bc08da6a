<script lang="ts">
  import { Check } from 'lucide'
  import { untrack } from 'svelte'
  import { answer, api, Refused, type Schemas } from '../lib/api'
  import { advice, country, date, t } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'
  import { traveller, zoneLines } from './traveller.svelte'

  let reading = $state.raw<Schemas['MrzReading'] | null>(null)
  let refused = $state.raw<Schemas['Advice'] | null>(null)
  let read = ''
  let typed = 0
  let soon: ReturnType<typeof setTimeout> | undefined

  /** A whole zone has 2 lines of 44 or 36 characters, or 3 of 30. */
  const whole = (n: number) => [72, 88, 90].includes(n)
  const lines = $derived(zoneLines(traveller.zone))
  const length = $derived(lines.join('').length)
  /** Readers also drop the fillers at the end of a line, so the data line alone may tell that a zone is complete. */
  const complete = $derived(whole(length) || (lines.length === 2 && lines[1]!.length === 44))
  const expired = $derived(reading?.result.advice?.find((a) => a.code === 'document_expired'))
  const doubtful = $derived(Boolean(traveller.currentReading?.doubts.length))
  const wrong = $derived(reading?.result.checks.some((c) => c.status === 'wrong') ?? false)

  // It is read as soon as it is whole.
  $effect(() => {
    const text = lines.join('\n')
    clearTimeout(soon)
    if (text === read) return
    reading = refused = null
    read = '' // an answer that still comes is to other lines
    traveller.anyway = false
    if (complete) lookSoon(text)
  })

  /** A photo on its way has the link first. Its search reads the lines too. */
  function lookSoon(text: string) {
    soon = setTimeout(() => (traveller.coming || (traveller.photo && traveller.state === 'sending') ? lookSoon(text) : look(text)), 150)
  }

  // A scan whose lines lack their fillers may not look whole, and yet the officer needs to see which digit is wrong.
  $effect(() => {
    if (traveller.problem?.problem.code === 'mrz_check_digit') untrack(() => look(lines.join('\n')))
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
  // A reader ends with Enter, at once; a person who presses it at a whole zone searches.
  function enter(e: KeyboardEvent & { currentTarget: HTMLTextAreaElement }) {
    if (e.key !== 'Enter' || !complete) return
    e.preventDefault()
    if (e.timeStamp - typed > 500) e.currentTarget.form?.requestSubmit()
  }
  function take(p: Schemas['MrzProposal']) {
    traveller.zone = p.lines.join('\n')
    traveller.changed()
  }
  const person = (r: Schemas['MrzResult']) => [r.surname, r.given].filter(Boolean).join(', ')
</script>

<div class="field">
  <label for="zone">{t('zone.title')}</label>
  <textarea id="zone" class="zone" rows="2" bind:value={traveller.zone} onkeydown={enter} oninput={(e) => (typed = e.timeStamp)}
    onblur={() => look(lines.join('\n'))} maxlength="200" wrap="off"
    autocapitalize="characters" autocomplete="off" spellcheck="false" aria-describedby="zone-more"></textarea>
  <p class="hint" id="zone-more">{lines.length ? t('zone.count', { counts: lines.map((l) => l.length).join(' + ') }) : t('zone.hint')}</p>
</div>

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
      <div class="problem" {@attach (fault) => void (traveller.problem && fault.scrollIntoView({ block: 'center' }))}>
        <strong><Icon /> {t('zone.bad')}</strong>
        <ul>{#each r.advice?.filter((a) => a !== expired) ?? [] as a (a.code)}<li>{advice(a.advice)}</li>{/each}</ul>
      </div>
    {/if}
    {#if reading.proposals.length}
      <p>{t('zone.other')}</p>
      <ul class="proposals">
        {#each reading.proposals.slice(0, 3) as p (p.lines.join())}
          <li>
            <span>{#each p.repairs as fix, i (i)}{i ? ' · ' : ''}{t('zone.repair', { line: Number(fix.pointer.split('/').pop()) + 1, place: fix.position + 1, from: fix.from, to: fix.to })}{/each}</span>
            <button type="button" onclick={() => take(p)}>{t('zone.take')}</button>
          </li>
        {/each}
      </ul>
    {/if}
    {#if wrong}
      <label class="check"><input type="checkbox" bind:checked={traveller.anyway} /> {t('zone.anyway')}</label>
    {/if}
  {/if}
</div>
