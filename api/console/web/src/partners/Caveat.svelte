<script lang="ts">
  import type { Schemas } from '../lib/api'
  import Ask from '../office/parts/Ask.svelte'
  import Input from '../office/parts/Input.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import { decide, groups } from './policy'

  /** What a caveat withholds from every partner; an empty one is new. */
  type Props = { policy: Schemas['SharingPolicy']; caveat: string; done: () => Promise<void>; close: () => void }
  let { policy, caveat, done, close }: Props = $props()
  const sending = new Sending()
  // The dialog is made anew for each caveat.
  const was = (() => policy.caveats.find((c) => c.caveat === caveat))()
  let words = $state(was?.caveat ?? '')
  let withhold = $state<string[]>(was?.withhold ?? [])
  let services = $state(was?.services ?? false)
  let remove = $state(false)

  async function save() {
    const others = policy.caveats.filter((c) => c !== was)
    const got = await decide(sending, policy, { caveats: remove ? others : [...others, { ...was, caveat: words.trim(), withhold: withhold as Schemas['FieldGroup'][], services }] })
    if (got) void done()
    return !!got
  }
</script>

<Ask title={was ? t('policy.change.of', { name: was.caveat }) : t('policy.caveat.add')} go={t('edit.save')} {sending} submit={save} {close}>
  {#if !was}<Input label={t('policy.caveat')} at="/caveats/{policy.caveats.length}/caveat" bind:value={words} maxlength={200} hint={t('policy.caveat.hint')} />{/if}
  <fieldset>
    <legend>{t('policy.withheld')}</legend>
    {#each groups as g (g)}<label class="check"><input type="checkbox" value={g} bind:group={withhold} /> {t(`group.${g}`)}</label>{/each}
  </fieldset>
  <label class="check"><input type="checkbox" bind:checked={services} /> {t('policy.caveat.services')}</label>
  {#if was}<label class="check"><input type="checkbox" bind:checked={remove} /> {t('policy.caveat.remove')}</label>{/if}
</Ask>
