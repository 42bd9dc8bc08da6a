<!-- Leads to the part of the guide that explains the screen. -->
<script lang="ts">
  import { CircleQuestionMark } from 'lucide'
  import { t } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'
  import { toGuide } from './route.svelte'
</script>

<a class="button quiet" href={toGuide()} aria-label={t('menu.help')} title={t('menu.help')}><Icon of={CircleQuestionMark} /></a>

<style>
  a { flex: none; width: 44px; min-height: 44px; margin-inline: -.3rem; font-size: 1.1rem; outline-offset: -3px; }
  @media (max-width: 36.99rem) { a { display: none; } }
</style>
