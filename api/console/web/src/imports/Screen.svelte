<script lang="ts">
  import '../office/office.css'
  import { t } from '../office/words'
  import Head from '../ui/Head.svelte'
  import { entries } from './entries'
  import Import from './Import.svelte'
</script>

<main id="content" class="wide office">
  <Head title={t('import.entries')} />
  <Import kind={entries} />
</main>
