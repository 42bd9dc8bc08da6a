<!-- Changes what a partner sees or, without one, what a service of this country sees of another's entries. -->
<script lang="ts">
  import { Act, country, Input, type Schemas, t } from '../office/kit'
  import Checks from './Checks.svelte'
  import { changePolicy, type Group, groups, nameCategory, nameGroup, type Policy, type Rule } from './policy'

  let { policy, partner, was, known = [], done }: { policy: Policy; partner?: string; was?: Rule; known?: string[]; done: () => unknown } =
    $props()
  const all: Schemas['Category'][] = ['smuggler', 'trafficker', 'document_fraud', 'facilitator']
  const offered: Group[] = $derived(partner ? groups : ['core', ...groups])
  const fillForm = () => ({
    service: was?.service ?? '', of: was?.of ?? '', seen: offered.filter((group) => was?.groups?.includes(group)),
    about: was?.categories?.length ? was.categories : all, reports: was?.reports ?? false, isGone: false,
  })
  let form = $state(fillForm())
  const names = $derived(new Set([...known, ...(policy.services ?? []).flatMap((rule) => [rule.service ?? '', rule.of ?? ''])]))
  const options = $derived([['', t('policy.others')], ...[...names].filter(Boolean).map((name) => [name, name] as const)] as const)
  const change = $derived.by(() => {
    const { service, of, seen, about, reports, isGone } = form
    // A rule that names no category is of all, so with none ticked nothing is shown.
    const shown = { reports, groups: about.length ? seen : [], categories: about.length && about.length < all.length ? about : undefined }
    if (partner) {
      const others = policy.grants.filter((grant) => grant !== was)
      return { grants: shown.groups.length || reports ? [...others, { partner, ...shown }] : others }
    }
    const others = policy.services?.filter((rule) => rule !== was) ?? []
    return { services: isGone ? others : [...others, { service: service || undefined, of: of || undefined, ...shown }] }
  })
  const name = $derived(partner ? country(partner) : was && (was.service || t('policy.others')))
</script>

<Act label={t(name ? 'entry.edit' : 'policy.service.add')} title={name && t('policy.change.of', { name })}
  prepare={() => (form = fillForm())} {...changePolicy(policy, change)} {done}>
  {#if !partner}
    <Input label={t('policy.service')} at="/service" bind:value={form.service} {options} />
    <Input label={t('policy.of')} at="/of" bind:value={form.of} {options} hint={t('policy.of.hint')} />
  {/if}
  <Checks legend={t('policy.groups')} all={offered} name={nameGroup} bind:ticked={form.seen} />
  <Checks legend={t('policy.categories')} {all} name={nameCategory} bind:ticked={form.about} />
  <label class="check"><input type="checkbox" bind:checked={form.reports} /> {t('policy.reports')}</label>
  {#if was && !partner}<label class="check"><input type="checkbox" bind:checked={form.isGone} /> {t('policy.service.remove')}</label>{/if}
</Act>
