<script lang="ts">
  import { untrack } from 'svelte'
  import type { Schemas } from '../lib/api'
  import { t as common } from '../lib/words.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import Input from '../office/parts/Input.svelte'
  import { Sending } from '../office/send.svelte'
  import { services } from '../office/services'
  import { t } from '../office/words'
  import { categories, decide, groups, shown } from './policy'

  /** What a service of this country sees of another's entries by the rule at a place, -1 for a new one. */
  type Props = { policy: Schemas['SharingPolicy']; at: number; done: () => Promise<void>; close: () => void }
  let { policy, at, done, close }: Props = $props()
  const sending = new Sending()
  // The dialog is made anew for each rule.
  const rules = untrack(() => policy.services ?? [])
  const was = rules[untrack(() => at)]
  let service = $state(was?.service ?? '')
  let of = $state(was?.of ?? '')
  let seen = $state<string[]>(was?.groups ?? [])
  let about = $state<string[]>(was?.categories?.length ? was.categories : [...categories])
  let reports = $state(was?.reports ?? false)
  let remove = $state(false)
  let known = $state.raw([...new Set(rules.flatMap((r) => [r.service, r.of].filter((name) => !!name) as string[]))])
  void services().then((all) => (known = [...new Set([...all, ...known])]), () => {})
  const options = $derived([['', t('policy.others')], ...known.map((name) => [name, name] as const)] as const)

  async function save() {
    const rule = { ...(service && { service }), ...(of && { of }), reports, ...shown(seen, about) }
    const others = rules.filter((r) => r !== was)
    const got = await decide(sending, policy, { services: remove ? others : [...others, rule] })
    if (got) void done()
    return !!got
  }
</script>

<Ask title={t(was ? 'policy.service.change' : 'policy.service.add')} go={t('edit.save')} {sending} submit={save} {close}>
  <Input label={t('policy.service')} at="/service" bind:value={service} {options} />
  <Input label={t('policy.of')} at="/of" bind:value={of} {options} hint={t('policy.of.hint')} />
  <fieldset>
    <legend>{t('policy.groups')}</legend>
    {#each ['core', ...groups] as const as g (g)}<label class="check"><input type="checkbox" value={g} bind:group={seen} /> {t(`group.${g}`)}</label>{/each}
  </fieldset>
  <fieldset>
    <legend>{t('policy.categories')}</legend>
    {#each categories as c (c)}<label class="check"><input type="checkbox" value={c} bind:group={about} /> {common(`category.${c}`)}</label>{/each}
  </fieldset>
  <label class="check"><input type="checkbox" bind:checked={reports} /> {t('policy.reports')}</label>
  {#if was}<label class="check"><input type="checkbox" bind:checked={remove} /> {t('policy.service.remove')}</label>{/if}
</Ask>
