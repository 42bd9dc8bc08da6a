<script lang="ts">
  import { answer, api, Ask, clearTyped, Input, keepTyped, Sending, t } from '../../office/kit'
  import { TypedValues } from '../../office/typed'

  let { done, close }: { done: () => Promise<void>; close: () => void } = $props()
  const sending = new Sending()
  const typed = keepTyped('request', () =>
    ({ kind: 'access', title: '', received: '', name: '', birth: '', number: '', contact: '', proof: '' }))
  const values = new TypedValues()
  typed.received ||= new Date().toISOString().slice(0, 10)

  async function add() {
    const isRead = await values.read(sending, () => [
      { pointer: '/claimant/birth/date', kind: 'birth', text: typed.birth },
      { pointer: '/claimant/documents/0/number', kind: 'document_number', text: typed.number },
    ])
    if (!isRead) return false
    const { kind, title, received, name, contact, proof } = typed
    const [birth, number] = [values.get('birth', typed.birth).birth, values.get('document_number', typed.number).document_number]
    const body = {
      kind: kind as 'access' | 'rectification', title: title.trim(), received_at: received ? `${received}T00:00:00Z` : '',
      claimant: {
        names: [{ full: name.trim() }], contact: contact.trim(), proof: proof.trim(),
        birth, ...(number && { documents: [{ number }] }),
      },
    }
    const got = await sending.run(body, (key, signal) => answer(api.POST('/v1/subject-requests', { params: { header: { 'Idempotency-Key': key } }, body, signal })))
    if (got) void done()
    return !!got
  }
</script>

<Ask title={t('requests.add')} go={t('save')} {sending} submit={add} close={() => (clearTyped(typed), close())}>
  <Input label={t('request.kind')} at="/kind" bind:value={typed.kind} options={[['access', t('request.access')], ['rectification', t('request.rectification')]]} />
  <div class="grid">
    <Input label={t('request.title')} at="/title" bind:value={typed.title} maxlength={200} hint={t('request.title.hint')} />
    <Input label={t('request.received')} at="/received_at" type="date" bind:value={typed.received} />
  </div>
  <Input label={t('column.name')} at="/claimant/names/0/full" bind:value={typed.name} maxlength={200} />
  <div class="grid">
    <Input label={t('column.birth')} at="/claimant/birth/date" bind:value={typed.birth} maxlength={100} hint={t('birth.hint')} />
    <Input label={t('column.number')} at="/claimant/documents/0/number" bind:value={typed.number} maxlength={100} />
  </div>
  <Input label={t('request.contact')} at="/claimant/contact" bind:value={typed.contact} maxlength={200} />
  <Input label={t('request.proof')} at="/claimant/proof" bind:value={typed.proof} maxlength={200} hint={t('request.proof.hint')} />
</Ask>
