<script lang="ts">
  // One of several choices, with a line that explains it.
  let { title, note, chosen, choose }: { title: string; note: string; chosen?: boolean; choose: () => void } = $props()
</script>

<button type="button" aria-pressed={chosen} onclick={choose}><bdi>{title}</bdi> <span class="hint">{note}</span></button>

<style>
  button { display: block; width: 100%; margin-top: .3rem; padding: .25rem .7rem; text-align: start; line-height: 1.25; }
  span { display: block; font-weight: 400; }
  [aria-pressed='true'] { border-color: var(--main); box-shadow: inset 0 0 0 2px var(--main); background: var(--calm-back); }
</style>
