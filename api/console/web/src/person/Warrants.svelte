<!-- The other warrants for an entry's person. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { t } from '../office/words'
  import { to } from '../shell/route.svelte'

  let { of = [] }: { of?: Schemas['OtherWarrant'][] } = $props()
</script>

{#if of.length}
  <p><strong>{t('link.others')}</strong></p>
  <ul>
    {#each of as other (other.entry_id)}
      <li>
        <a class="button" href={to('entries', other.entry_id)}><bdi>{other.case_reference ?? other.entry_id}</bdi></a>
        · <bdi>{other.origin.authority}</bdi> · {t(`action.${other.action}`)} · {t(`status.${other.status}`)}
      </li>
    {/each}
  </ul>
{/if}
