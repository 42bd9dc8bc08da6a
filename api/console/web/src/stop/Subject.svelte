<!-- What a record's entry asks for, or what is reported of its document. -->
<script lang="ts">
  import { CornerDownRight, FileText, Info } from 'lucide'
  import { advice, colon, country, Line, type Schemas, session } from '../shell/kit'
  import { isUndecided } from './offers'
  import { findAction } from './triage'
  import { t } from './words'

  let { record, entry }: { record: Schemas['Adjudication']; entry: Schemas['Entry'] | null } = $props()
  const report = $derived(record.document)
  const action = $derived(isUndecided(record) && findAction(record))
  const doubt = $derived(session.me?.stamp.clock_doubt)
  const mayHaveExpired = $derived(entry && doubt && Date.parse(entry.expires_at) <= Date.parse(doubt.machine))
</script>

{#if report}
  <Line icon={FileText}>
    <b>{t(`referred.${report.status ?? 'unknown'}`)}</b>
    {#if report.number}{report.number}{report.number_to ? `–${report.number_to}` : ''}, {country(report.issuer ?? '')}{/if}
  </Line>
  {#if report.compared_number}<Line tone="warn">{t('referred.compared', { number: report.compared_number })}</Line>{/if}
  {#if report.withdrawn}<Line tone="warn">{t('referred.withdrawn')}</Line>{/if}
{:else if entry && entry.status !== 'active'}
  <Line icon={Info}>{t('record.inactive')}</Line>
{:else if action && mayHaveExpired}
  <Line tone="warn">{t('card.doubt')}</Line>
{:else if action}
  <Line icon={CornerDownRight}>{t('card.action')}{colon()}<b>{t(`action.${action}`)}</b></Line>
{/if}
{#if entry?.limited}<Line tone="warn">{advice(entry.limited.notice)}</Line>{/if}
