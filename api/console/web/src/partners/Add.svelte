<script lang="ts">
  import { answer, api } from '../lib/api'
  import { once } from '../office/once.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import Input from '../office/parts/Input.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import { findTerms, isRestricting } from './decisions/terms'
  import TermsFields from './decisions/TermsFields.svelte'

  let { done, close }: { done: () => Promise<void>; close: () => void } = $props()
  const sending = new Sending()
  let fingerprint = $state('')
  let follow = $state(true)
  let replace = $state(false)
  let anew = $state(false)
  let phone = $state('')
  let terms = $state(findTerms(''))

  async function add() {
    // The node refuses a card that names no country.
    const partner = /^country (\w{3})/m.exec(once.card)?.[1]
    const body = {
      card: once.card, fingerprint: fingerprint.trim(), follow, replace, anew: replace && anew, phone: phone.trim(),
      ...(partner && !replace && isRestricting(terms) ? { terms: { ...terms, partner } } : {}),
    }
    const got = await sending.run(body, (key, signal) => answer(api.POST('/v1/partners', { params: { header: { 'Idempotency-Key': key } }, body, signal })))
    if (got) {
      once.card = ''
      void done()
    }
    return !!got
  }
</script>

<Ask title={t('partner.add')} go={t('partner.add')} {sending} submit={add} {close}>
  <Input label={t('partner.card')} at="/card" rows={5} bind:value={once.card} hint={t('partner.card.hint')} />
  <Input label={t('partner.fingerprint')} at="/fingerprint" bind:value={fingerprint} maxlength={40} spellcheck="false" hint={t('partner.fingerprint.hint')} />
  <Input label={t('add.phone')} at="/phone" bind:value={phone} maxlength={64} inputmode="tel" />
  <label class="check"><input type="checkbox" bind:checked={follow} /> {t('partner.follow')}</label>
  <label class="check"><input type="checkbox" bind:checked={replace} /> {t('partner.replace')}</label>
  {#if replace}<label class="check"><input type="checkbox" bind:checked={anew} /> {t('add.anew')}</label>{/if}
  {#if !replace}<details><summary>{t('terms.title')}</summary><TermsFields bind:terms /></details>{/if}
</Ask>
