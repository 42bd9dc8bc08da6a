<!-- After how long a traveller at a post calls for attention. -->
<script lang="ts">
  import Facts from '../../upkeep/Facts.svelte'
  import { Act, Card, Input, t } from '../../office/kit'
  import { changePolicy, type Policy } from '../policy'

  let { policy, done }: { policy: Policy; done: () => unknown } = $props()
  const kinds = ['wait', 'hold'] as const
  const fillForm = () => ({ wait: String(policy.custody?.wait_minutes || ''), hold: String(policy.custody?.hold_minutes || '') })
  let form = $state(fillForm())
  const change = $derived(changePolicy(policy, { custody: { wait_minutes: Number(form.wait), hold_minutes: Number(form.hold) } }))
  const check = async () => (/\D/.test(form.wait.trim() + form.hold.trim()) ? t('terms.minutes') : change.check())
</script>

<Card title={t('terms.limits')}>
  <p class="hint">{t('terms.limits.help')}</p>
  <Facts of={kinds.map((kind) => [t(`terms.${kind}`), fillForm()[kind] || t('limit.none')])} />
  {#snippet aside()}
    <Act label={t('entry.edit')} title="{t('entry.edit')} · {t('terms.limits')}" prepare={() => (form = fillForm())}
      {...change} {check} {done} failed={done}>
      {#each kinds as kind (kind)}
        <Input label={t(`terms.${kind}`)} at="/custody/{kind}_minutes" bind:value={form[kind]} maxlength={5} inputmode="numeric"
          placeholder={t('limit.none')} />
      {/each}
    </Act>
  {/snippet}
</Card>
