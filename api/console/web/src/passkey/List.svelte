<script lang="ts">
  import { moment, type Schemas } from '../shell/kit'
  import { t } from './words'

  let { items, remove }: { items: Schemas['Passkey'][]; remove: (key: Schemas['Passkey']) => void } = $props()
</script>

{#if items.length}
  <ul class="keys">
    {#each items as k (k.id)}
      <li>
        <div>
          <strong>{k.name}</strong>
          <p class="hint">{t('passkey.added', { day: moment(k.created_at) })}{#if k.used_at}. {t('passkey.used', { day: moment(k.used_at) })}{/if}{#if k.synced}; {t('passkey.synced')}{/if}</p>
        </div>
        <button type="button" class="quiet" aria-label={t('passkey.remove.of', { name: k.name })}
          onclick={() => remove(k)}>{t('photo.remove')}</button>
      </li>
    {/each}
  </ul>
{:else}<p>{t('passkey.none')}</p>{/if}
