<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import { country } from '../lib/words.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'

  /** Shows a partner more of one entry than the policy does: groups of fields that it does not see. */
  type Props = { partner: string; entry: string; hidden: readonly Schemas['FieldGroup'][]; done: () => void; close: () => void }
  let { partner, entry, hidden, done, close }: Props = $props()
  const sending = new Sending()
  let groups = $state<string[]>([])

  async function disclose(reason: string) {
    const body = { groups: groups as Schemas['FieldGroup'][], reason }
    const got = await sending.run([partner, entry, body], (key, signal) => answer(api.POST('/v1/partners/{country}/entries/{entry}/disclosure', {
      params: { path: { country: partner, entry }, header: { 'Idempotency-Key': key } }, body, signal,
    })))
    if (got) done()
    return !!got
  }
</script>

<Ask title={t('disclose.to', { name: country(partner) })} go={t('disclose.go')} {sending} submit={disclose} {close} reason={t('reason')} hint={t('disclose.reason.hint')}>
  <p>{t('disclose.help')}</p>
  <fieldset>
    <legend>{t('policy.groups')}</legend>
    {#each hidden as g (g)}<label class="check"><input type="checkbox" value={g} bind:group={groups} /> {t(`group.${g}`)}</label>{/each}
  </fieldset>
</Ask>
