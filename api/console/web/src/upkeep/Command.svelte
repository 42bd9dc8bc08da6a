<!-- Something that only a command can do, with the text to type there. -->
<script lang="ts">
  import { Row, t } from '../office/kit'

  let { of, text }: { of: 'verify' | 'restore' | 'rotate'; text: string } = $props()
  let isCopied = $state(false)
  const label = $derived(t(isCopied ? 'secret.copied' : 'secret.copy'))

  async function copy() {
    await navigator.clipboard.writeText(text)
    isCopied = true
  }
</script>

<Row title={t(`command.${of}`)} note={t(`command.${of}.help`)}>
  <button type="button" class="quiet" aria-label="{label} · {t(`command.${of}`)}" onclick={copy} onblur={() => (isCopied = false)}>
    {label}
  </button>
  <pre>{text}</pre>
</Row>

<style>
  pre { flex: 1 0 100%; box-sizing: border-box; margin: 0 0 var(--gap); font-size: var(--text-small); }
</style>
