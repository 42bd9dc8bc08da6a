<!-- One section of the cluster's settings. Only what was edited is sent, after its cost was shown. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { confirmCost } from '../../office/cost'
  import { advice, answer, api, Card, clearTyped, day, Form, Input, keepTyped, Note, type Schemas, Sending, t, to } from '../../office/kit'

  type Setting = Schemas['Setting']
  let { settings, isFixed, changed }: { settings: Setting[]; isFixed: boolean; changed: () => Promise<void> } = $props()
  const sending = new Sending()
  type Edits = Record<string, string>
  const typed = keepTyped(untrack(() => `settings/${settings[0]!.section}`), () => ({ edits: {} as Edits, reason: '' }))
  /** The secrets that were typed, which go with this form. One that was emptied is removed. */
  let secrets = $state<Edits>({})
  const findEdits = (one: Setting) => (one.kind === 'secret' ? secrets : typed.edits)
  let outcome = $state<'saved' | 'same' | ''>('')
  const switches = $derived([['false', t('no')], ['true', t('yes')]] as const)

  function describe(one: Setting): string {
    return [
      advice(one.help),
      one.kind === 'period' && t('settings.period'),
      one.default && one.kind !== 'switch' && t('settings.default', { value: one.default }),
      one.from_home && t('settings.from_home'),
      !one.from_home && one.changed_at && t('settings.by', { by: one.changed_by ?? '', day: day(one.changed_at) }),
      one.in_file !== undefined && t('settings.in_file', { value: one.in_file }),
    ].filter(Boolean).join(' ')
  }
  /** A secret is never shown: its field is empty until a new one is typed. */
  const read = (one: Setting) => findEdits(one)[one.key] ?? (one.kind === 'secret' ? '' : one.value)
  function write(one: Setting, value: string) {
    outcome = ''
    if (value === (one.kind === 'secret' ? '' : one.value)) delete findEdits(one)[one.key]
    else findEdits(one)[one.key] = value
  }
  function remove(secret: Setting, isRemoved: boolean) {
    write(secret, '')
    if (isRemoved) secrets[secret.key] = ''
  }

  async function save() {
    const values = { ...typed.edits, ...secrets }
    outcome = Object.keys(values).length ? '' : 'same'
    if (outcome || sending.busy || !(await confirmCost({ settings: values }))) return
    const body = { values, reason: typed.reason.trim() || undefined }
    if (!(await sending.run(body, (_, signal) => answer(api.PATCH('/v1/settings', { body, signal }))))) return
    await changed()
    secrets = {}
    clearTyped(typed)
    outcome = 'saved'
  }
</script>

<Card title={advice(settings[0]!.heading)}>
  {#snippet aside()}<a href={to('accounts', 'settings')}>{t('settings.all')}</a>{/snippet}
  <Form {sending} go={t('save')} submit={save}>
    {#each settings as one (one.key)}
      {const isSecret = $derived(one.kind === 'secret')}
      <fieldset disabled={isFixed}>
        <Input label={advice(one.label)} at="/values/{one.key}" bind:value={() => read(one), (value) => write(one, value)}
          hint={describe(one)} rows={one.long ? 3 : undefined} options={one.kind === 'switch' ? switches : undefined}
          type={isSecret ? 'password' : 'text'} autocomplete={isSecret ? 'new-password' : 'off'} autocapitalize="none" />
        {#if isSecret && one.value}
          <label class="check">
            <input type="checkbox" checked={secrets[one.key] === ''} onchange={(e) => remove(one, e.currentTarget.checked)} />
            {t('settings.remove')}
          </label>
        {/if}
      </fieldset>
    {/each}
    <fieldset disabled={isFixed}><Input label={t('reason')} at="/reason" bind:value={typed.reason} maxlength={500} /></fieldset>
    {#if outcome}<Note role="status" tone={outcome === 'saved' ? 'good' : 'warn'}>{t(`settings.${outcome}`)}</Note>{/if}
  </Form>
</Card>
