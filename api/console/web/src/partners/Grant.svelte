<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { country, t as common } from '../lib/words.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import { categories as all, decide, groups, shown } from './policy'

  /** What one partner may see by the grant at a place, -1 for a new one. */
  type Props = { policy: Schemas['SharingPolicy']; partner: string; at: number; done: () => Promise<void>; close: () => void }
  let { policy, partner, at, done, close }: Props = $props()
  const sending = new Sending()
  // The dialog is made anew for each partner.
  const was = (() => policy.grants[at])()
  let seen = $state<string[]>(was?.groups ?? [])
  let categories = $state<string[]>(was?.categories?.length ? was.categories : [...all])
  let reports = $state(was?.reports ?? false)

  async function save() {
    const others = policy.grants.filter((_, i) => i !== at)
    const grant = { partner, reports, ...shown(seen.filter((g) => g !== 'core'), categories) }
    const got = await decide(sending, policy, { grants: (seen.length && categories.length) || reports ? [...others, grant] : others })
    if (got) void done()
    return !!got
  }
</script>

<Ask title={t('policy.change.of', { name: country(partner) })} go={t('edit.save')} {sending} submit={save} {close}>
  <fieldset>
    <legend>{t('policy.groups')}</legend>
    {#each groups as g (g)}<label class="check"><input type="checkbox" value={g} bind:group={seen} /> {t(`group.${g}`)}</label>{/each}
  </fieldset>
  <fieldset>
    <legend>{t('policy.categories')}</legend>
    {#each all as c (c)}<label class="check"><input type="checkbox" value={c} bind:group={categories} /> {common(`category.${c}`)}</label>{/each}
  </fieldset>
  <label class="check"><input type="checkbox" bind:checked={reports} /> {t('policy.reports')}</label>
</Ask>
