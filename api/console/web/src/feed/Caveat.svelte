<!-- Changes what a caveat withholds from every partner, or adds one. -->
<script lang="ts">
  import { Act, Input, t } from '../office/kit'
  import Checks from './Checks.svelte'
  import { changePolicy, groups, nameGroup, type Policy } from './policy'

  let { policy, was, done }: { policy: Policy; was?: Policy['caveats'][number]; done: () => unknown } = $props()
  const fillForm = () => ({ caveat: '', withhold: [], services: false, ...was, isGone: false })
  let form = $state(fillForm())
  const caveats = $derived.by(() => {
    const { isGone, ...edited } = form
    const others = policy.caveats.filter((one) => one !== was)
    return isGone ? others : [...others, { ...edited, caveat: edited.caveat.trim() }]
  })
</script>

<Act label={t(was ? 'entry.edit' : 'policy.caveat.add')} title={was && `${t('entry.edit')} · ${was.caveat}`}
  prepare={() => (form = fillForm())} {...changePolicy(policy, { caveats })} {done}>
  {#if !was}
    <Input label={t('policy.caveat')} at="/caveats/{policy.caveats.length}/caveat" bind:value={form.caveat} maxlength={200}
      hint={t('policy.caveat.hint')} />
  {/if}
  <Checks legend={t('policy.withheld')} all={groups} name={nameGroup} bind:ticked={form.withhold} />
  <label class="check"><input type="checkbox" bind:checked={form.services} /> {t('policy.caveat.services')}</label>
  {#if was}<label class="check"><input type="checkbox" bind:checked={form.isGone} /> {t('policy.caveat.remove')}</label>{/if}
</Act>
