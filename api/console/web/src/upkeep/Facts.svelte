<!-- Facts under their labels. One without a text is left out. -->
<script lang="ts">
  let { of }: { of: [label: string, text: string | false | undefined][] } = $props()
</script>

<dl class="told">{#each of.filter(([, text]) => text) as [label, text] (label)}<dt>{label}</dt><dd><bdi>{text}</bdi></dd>{/each}</dl>
