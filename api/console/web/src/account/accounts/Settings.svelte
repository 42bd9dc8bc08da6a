<!-- The cluster's settings: its sections, or the form of one. The node describes each setting, so none is named here. -->
<script lang="ts">
  import { advice, answer, api, Note, Row, type Schemas, Shown, startReading, t, to } from '../../office/kit'
  import AlarmTest from '../../upkeep/AlarmTest.svelte'
  import SettingsForm from './SettingsForm.svelte'

  let { section }: { section: string } = $props()
  const settings = startReading(() => answer(api.GET('/v1/settings')))

  function describeSection(all: Schemas['Setting'][], name: string): string {
    const changed = all.filter((one) => one.section === name && one.value !== one.default).map((one) => advice(one.label))
    return changed.length ? t('settings.changed', { names: changed.join(', ') }) : t('settings.defaults')
  }
</script>

<Shown of={settings}>
  {#snippet children({ items, upgrading, edge_post })}
    {const chosen = $derived(items.filter((one) => one.section === section))}
    {#if upgrading || edge_post}<Note tone="calm">{t(upgrading ? 'settings.upgrading' : 'settings.edge_post')}</Note>{/if}
    {#if chosen.length}
      {#if section === 'alarm'}<AlarmTest />{/if}
      {#key section}<SettingsForm settings={chosen} isFixed={!!(upgrading || edge_post)} changed={() => settings.look()} />{/key}
    {:else}
      <section class="panel">
        <ul class="rows">
          {#each items.filter((one, i) => items.findIndex((other) => other.section === one.section) === i) as first (first.section)}
            <Row title={advice(first.heading)} note={describeSection(items, first.section)}
              href={to('accounts', `settings/${first.section}`)} />
          {/each}
        </ul>
      </section>
    {/if}
  {/snippet}
</Shown>
