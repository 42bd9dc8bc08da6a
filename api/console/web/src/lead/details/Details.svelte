<!-- Each line of a candidate's evidence, and what else its entry says. -->
<script lang="ts">
  import { CircleQuestionMark, Equal, EqualNot } from 'lucide'
  import { descriptionKeys } from '../../lib/description'
  import { advice, colon, Line, type Schemas, word } from '../../shell/kit'
  import { findLanguage } from '../outcome'
  import { t } from './words'

  let { candidate: c }: { candidate: Schemas['Candidate'] } = $props()
  const others = $derived(c.names.slice(1))
  const lines = $derived(c.evidence.map((e) => ({ e, side: e.side === 'undecided' ? 'neutral' : e.side }) as const))
  const icons = { for: Equal, against: EqualNot, neutral: CircleQuestionMark }

  function wordLine(e: Schemas['Evidence']): string {
    const p = e.params ?? {}
    return [
      word('evidence', e.code, e.reason),
      p.common && t('more.common'),
      p.kind === 'weak' && t('more.weak'),
      p.photos === 'differ' && t('more.differ'),
      (p.status === 'lost' || p.status === 'stolen') && e.side === 'for' && t('more.lost'),
      p.stated && t('more.stated'),
    ].filter(Boolean).join(' ')
  }
</script>

<ul class="evidence">
  {#each lines as { e, side }, i (i)}
    <li class={side}><Line icon={icons[side]}><b>{t(`card.${side}`)}</b> · {wordLine(e)}</Line></li>
  {/each}
</ul>
{#each c.adjustments as a (a.code)}
  {#if word('adjust', a.code, '')}<p class="hint">{word('adjust', a.code, a.reason)}</p>{/if}
{/each}
{#if others.length}
  <p>
    {t('card.alias', { names: '' })}{#each others as n, i (i)}{i ? ' · ' : ''}<bdi lang={findLanguage(n)}>{n.full}</bdi>{/each}
  </p>
{/if}
{#if c.parents?.father}<p>{t('card.father', { name: '' })}<bdi>{c.parents.father}</bdi></p>{/if}
{#if c.parents?.mother}<p>{t('card.mother', { name: '' })}<bdi>{c.parents.mother}</bdi></p>{/if}
{#each descriptionKeys as key (key)}
  {#if c[key]}<p>{t(`column.${key}`)}{colon()}<bdi>{c[key]}</bdi></p>{/if}
{/each}
{#if c.would_settle.length}
  <h3>{t('card.settle')}</h3>
  <ul>{#each c.would_settle as s (s.code)}<li>{advice(s.advice)}</li>{/each}</ul>
{/if}
<p class="hint">
  {t(`card.band.${c.band}`)} · {word('category', c.category)}<br />
  <span class="id">{t('card.entry', { id: c.entry_id, revision: c.revision })}</span>
</p>
