<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { country, listed } from '../../lib/words.svelte'
  import Ask from '../../office/parts/Ask.svelte'
  import Table from '../../office/parts/Table.svelte'
  import { Sending } from '../../office/send.svelte'
  import { t } from '../../office/words'
  import { findTerms, saveTerms } from './terms'
  import TermsFields from './TermsFields.svelte'

  // A former partner keeps its row while it has terms, since they hold again after a new pairing.
  let { policy, partners, done }: { policy: Schemas['SharingPolicy']; partners: string[]; done: () => Promise<void> } = $props()
  const sending = new Sending()
  const countries = $derived([...new Set([...partners, ...(policy.terms ?? []).map((terms) => terms.partner)])])
  const heads = $derived([t('partner.country'), t('terms.ask'), t('terms.bureau'), t('terms.paused'), t('actions')])
  let edited = $state(findTerms(''))

  async function save(): Promise<boolean> {
    const isSaved = await saveTerms(sending, policy, edited)
    void done()
    return isSaved
  }
</script>

{#if countries.length}
  <h2>{t('terms.title')}</h2>
  <Table label={t('terms.title')} {heads} rows={countries} key={(code) => code} none="">
    {#snippet row(code)}
      {@const terms = findTerms(code, policy)}
      <th scope="row">{country(code)}</th>
      <td>{listed(terms.ask_first.map((action) => t(`action.${action}`))) || '–'}</td>
      <td><bdi>{terms.bureau || '–'}</bdi></td>
      <td>{t(terms.paused ? 'yes' : 'no')}</td>
      <td class="act">
        <button type="button" class="quiet" aria-label="{t('entry.edit')} · {t('terms.of', { name: country(code) })}"
          onclick={() => (edited = findTerms(code, policy))}>{t('entry.edit')}</button>
      </td>
    {/snippet}
  </Table>
{/if}
{#if edited.partner}
  <Ask title={t('terms.of', { name: country(edited.partner) })} go={t('edit.save')} {sending} submit={save}
    close={() => (edited = findTerms(''))}>
    <TermsFields bind:terms={edited} />
  </Ask>
{/if}
