<!-- Adds a partner by its card, or replaces the card of one, and opens its page. -->
<script lang="ts">
  import { Act, answer, api, Input, keepTyped, t, to } from '../office/kit'
  import TermsFields from './decisions/TermsFields.svelte'
  import { findTerms, isRestricting } from './policy'

  let { done }: { done: () => Promise<unknown> } = $props()
  const fillForm = () => ({ fingerprint: '', phone: '', follow: true, replace: false, anew: false, terms: findTerms('') })
  let form = $state(fillForm())
  const pasted = keepTyped('partner', () => ({ card: '' }))
  // The node refuses a card that names no country.
  const partner = $derived(/^country (\w{3})/m.exec(pasted.card)?.[1])
  const body = $derived.by(() => {
    const { fingerprint, phone, follow, replace, anew } = form
    const terms = partner && !replace && isRestricting(form.terms) ? { ...form.terms, partner } : undefined
    return { card: pasted.card, fingerprint: fingerprint.trim(), phone: phone.trim(), follow, replace, anew: replace && anew, terms }
  })

  async function openPage() {
    const address = to('partners', partner)
    pasted.card = ''
    await done()
    location.hash = address
  }
</script>

<Act look="main" label={t('partner.add')} go={t(form.replace ? 'partner.replace' : 'partner.add')} {body} done={openPage}
  prepare={() => (form = fillForm())} send={({ header, signal }) => answer(api.POST('/v1/partners', { params: { header }, body, signal }))}>
  <Input label={t('partner.card')} at="/card" rows={5} bind:value={pasted.card} hint={t('partner.card.hint')} />
  <Input label={t('partner.fingerprint')} at="/fingerprint" bind:value={form.fingerprint} maxlength={40} spellcheck="false"
    hint={t('partner.fingerprint.hint')} />
  <Input label={t('add.phone')} at="/phone" bind:value={form.phone} maxlength={64} inputmode="tel" />
  <label class="check"><input type="checkbox" bind:checked={form.follow} /> {t('partner.follow')}</label>
  <label class="check"><input type="checkbox" bind:checked={form.replace} /> {t('partner.replace')}</label>
  {#if form.replace}<label class="check"><input type="checkbox" bind:checked={form.anew} /> {t('add.anew')}</label>
  {:else}<details><summary>{t('terms.title')}</summary><TermsFields bind:terms={form.terms} /></details>{/if}
</Act>
