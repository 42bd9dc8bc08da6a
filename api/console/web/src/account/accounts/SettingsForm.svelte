<!-- One section of the cluster's settings. Only what was edited is sent, after its cost was shown. -->
<script lang="ts">
  import { confirmCost } from '../../office/cost'
  import { advice, answer, api, Card, day, Form, Input, Note, type Schemas, Sending, t, to } from '../../office/kit'

  type Setting = Schemas['Setting']
  let { settings, isFixed, changed }: { settings: Setting[]; isFixed: boolean; changed: () => Promise<void> } = $props()
  const sending = new Sending()
  /** What was typed, by key. A secret that was emptied is removed. */
  let edits = $state<Record<string, string>>({})
  let reason = $state('')
  let outcome = $state<'saved' | 'same' | ''>('')
  const switches = $derived([['false', t('settings.off')], ['true', t('settings.on')]] as const)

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
  const read = (one: Setting) => edits[one.key] ?? (one.kind === 'secret' ? '' : one.value)
  function write(one: Setting, value: string) {
    outcome = ''
    if (value === (one.kind === 'secret' ? '' : one.value)) delete edits[one.key]
    else edits[one.key] = value
  }
  function remove(secret: Setting, isRemoved: boolean) {
    write(secret, '')
    if (isRemoved) edits[secret.key] = ''
  }

  async function save() {
    const values = { ...edits }
    outcome = Object.keys(values).length ? '' : 'same'
    if (outcome || sending.busy || !(await confirmCost({ settings: values }))) return
    const body = { values, reason: reason.trim() || undefined }
    if (!(await sending.run(body, (_, signal) => answer(api.PATCH('/v1/settings', { body, signal }))))) return
    await changed()
    edits = {}
    reason = ''
    outcome = 'saved'
  }
</script>

<Card title={advice(settings[0]!.heading)}>
  {#snippet aside()}<a href={to('accounts', 'settings')}>{t('settings.all')}</a>{/snippet}
  <Form {sending} go={t('settings.save')} submit={save}>
    {#each settings as one (one.key)}
      {const isSecret = $derived(one.kind === 'secret')}
      <fieldset disabled={isFixed}>
        <Input label={advice(one.label)} at="/values/{one.key}" bind:value={() => read(one), (value) => write(one, value)}
          hint={describe(one)} rows={one.long ? 3 : undefined} options={one.kind === 'switch' ? switches : undefined}
          type={isSecret ? 'password' : 'text'} autocomplete={isSecret ? 'new-password' : 'off'} autocapitalize="none" />
        {#if isSecret && one.value}
          <label class="check">
            <input type="checkbox" checked={edits[one.key] === ''}
              onchange={(e) => remove(one, e.currentTarget.checked)} />
            {t('settings.remove')}
          </label>
        {/if}
      </fieldset>
    {/each}
    <fieldset disabled={isFixed}><Input label={t('reason')} at="/reason" bind:value={reason} maxlength={500} /></fieldset>
    {#if outcome}<Note role="status" tone={outcome === 'saved' ? 'good' : 'warn'}>{t(`settings.${outcome}`)}</Note>{/if}
  </Form>
</Card>

<style>
  fieldset { max-width: 44rem; min-width: 0; margin: 0; padding: 0; border: 0; }
</style>
