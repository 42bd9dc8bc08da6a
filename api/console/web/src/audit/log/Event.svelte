<script lang="ts">
  import { onMount } from 'svelte'
  import { moment, number, type Schemas, session, t, Tag, to, word, wordReason } from '../../office/kit'
  import Replay from './Replay.svelte'

  /** One event with all that it says. */
  let { event: e, close }: { event: Schemas['AuditEvent']; close: () => void } = $props()
  let dialog: HTMLDialogElement
  onMount(() => void (dialog.isConnected && dialog.showModal()))

  type Fact = [label: string, text: string | number | undefined]
  const facts = $derived<Fact[]>([
    [t('audit.time'), moment(e.time)], [t('audit.who'), e.principal_name ?? e.principal], [t('post'), e.post],
    [t('audit.kind'), t(`audit.kind.${e.kind}`)], [t('why.purpose'), e.purpose && word('why.purpose', e.purpose)],
    [t('reason'), wordReason(e.reason)], [t('dossier.recipient'), e.recipient], [t('audit.about'), e.subject_name],
  ])
  /** What a technician or a court may ask for, as the log has it. */
  const codes = $derived<Fact[]>([
    [t('column.number'), number(e.seq)], [t('audit.address'), e.address], [t('trail.refused'), e.outcome === 'ok' ? '' : e.outcome],
    [t('audit.about'), e.subject], [t('audit.changes'), e.changes?.join(', ')], [t('lead.query'), e.query], [t('audit.index'), e.index],
    [t('audit.threshold'), e.threshold], [t('audit.models'), Object.entries(e.models ?? {}).map((pair) => pair.join(' ')).join(', ')],
    [t('lead.decision'), e.decision && `${e.lead_outcome} · LLR ≥ ${e.decision.threshold} · ${t('lead.out', { n: e.decision.ruled_out })}`],
    [t('documents.title'), e.reports?.join(', ')], [t('audit.withheld'), e.withheld?.join(', ')],
    [t('audit.suppressed'), e.suppressed?.join(', ')], [t('audit.prev'), e.prev],
  ])
  const canReplay = $derived(e.operation === 'match' && e.index && e.outcome === 'ok' && session.may('audit.replay'))
</script>

{#snippet list(all: Fact[])}
  {#each all as [label, text] (label)}{#if text}<dt>{label}</dt><dd><bdi>{text}</bdi></dd>{/if}{/each}
{/snippet}

<dialog bind:this={dialog} onclose={close} aria-labelledby="event-title" class="office large">
  <h2 id="event-title">{word('operation', e.operation)} {#if e.outcome !== 'ok'}<Tag tone="warn">{t('trail.refused')}</Tag>{/if}</h2>
  <dl class="told">
    {@render list(facts)}
    {#if e.entries?.length}
      <dt>{t('nav.entries')}</dt>
      <dd>
        {#each new Set(e.entries) as id, i (id)}
          {#if session.may('entries.read')}<a class="line" href={to('entries', id)}>{(!i && e.entry_name) || id}</a>
          {:else}<span class="line">{id}</span>{/if}
        {/each}
      </dd>
    {/if}
  </dl>
  <details><summary>{t('audit.codes')}</summary><dl class="told">{@render list(codes)}</dl></details>
  {#if canReplay}<Replay event={e} leave={() => dialog.close()} />{/if}
  <div class="does"><button type="button" onclick={() => dialog.close()}>{t('close')}</button></div>
</dialog>
