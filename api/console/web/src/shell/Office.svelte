<!-- What the header has for all roles but the officer: the search box, the country's trouble, and help with the screen. -->
<script lang="ts">
  import { CircleQuestionMark } from 'lucide'
  import { Icon, session } from './kit'
  import { toGuide } from './route.svelte'
  import Search from './search/Search.svelte'
  import { t } from './search/words'
</script>

<Search />
{#if session.may('cluster.read')}
  {#await import('../today/Trouble.svelte').catch(() => null) then part}{#if part}<part.default />{/if}{/await}
{/if}
<a class="button quiet" href={toGuide()} aria-label={t('menu.help')} title={t('menu.help')}><Icon of={CircleQuestionMark} /></a>

<style>
  a { order: 1; flex: none; width: 44px; min-height: 44px; margin-inline: -.3rem; font-size: 1.1rem; outline-offset: -3px; }
  @media (max-width: 36.99rem) { a { display: none; } }
</style>
