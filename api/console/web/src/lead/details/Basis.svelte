<!-- The lists, versions and setting on which a lead rests. -->
<script lang="ts">
  import { traveller } from '../../desk/traveller.svelte'
  import { age, country, Icon, lang, type Schemas } from '../../shell/kit'
  import { t } from './words'

  let { lead }: { lead: Schemas['Lead'] } = $props()
  const point = $derived(lead.operating_point)
  /** The node's own part, which the first line is not told: it would tell of discreet entries. */
  const node = $derived(lead.stages.reduce((sum, s) => sum + s.us, 0) / 1000)
  const seconds = (ms: number) => new Intl.NumberFormat(lang(), { maximumSignificantDigits: 2 }).format(ms / 1000)
</script>

<h2>{t('lead.list')}</h2>
<dl class="read">
  <div><dt>{t('lead.own')}</dt><dd>{age(lead.stamp.age_ms)}</dd></div>
  {#each lead.stamp.partners ?? [] as p (p.origin)}
    <div>
      <dt>{t('lead.partner', { country: country(p.origin) })}</dt>
      <dd>{age(p.age_ms)}{#if p.quarantine || p.late}, <b><Icon /> {t(p.quarantine ? 'lead.quarantine' : 'lead.late')}</b>{/if}</dd>
    </div>
  {/each}
  <div>
    <dt>{t('lead.took')}</dt>
    <dd>{t(node ? 'lead.took.parts' : 'lead.took.all', { all: seconds(traveller.request?.took ?? 0), node: seconds(node) })}</dd>
  </div>
</dl>
{#if lead.decision}
  <p>{t('lead.point', { n: Math.round(1 / lead.decision.target_fpir) })} {t('lead.out', { n: lead.decision.ruled_out })}</p>
{/if}
{#if point.gallery_size}
  <p lang="en">{t('lead.cohort', { cohort: point.cohort.replace(/^measured on /, '') })}</p>
{/if}
<dl class="read small">
  {#each Object.entries(lead.models) as [what, version] (what)}<div><dt>{what}</dt><dd>{version}</dd></div>{/each}
  <div><dt>{t('lead.query')}</dt><dd>{lead.query_id}</dd></div>
</dl>
