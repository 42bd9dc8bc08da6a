<!-- Another traveller who is held as the same person. If the reader has his stop, the line has his face and leads there. -->
<script lang="ts">
  import { ChevronRight, EqualNot } from 'lucide'
  import { Icon, Line, to } from '../shell/kit'
  import type { OtherTraveller } from './others'
  import Portrait from './Portrait.svelte'
  import { t } from './words'

  let { other, screen }: { other: OtherTraveller; screen: string } = $props()
</script>

{#if other.record}
  <a class="note" data-tone="favour" href={to(screen, other.record.id)}>
    <Portrait record={other.record} />
    <span>{other.text}</span>
    <b><span>{t('other.open')}</span><Icon of={ChevronRight} /></b>
  </a>
{:else}
  <Line tone="favour" icon={EqualNot}>{other.text}</Line>
{/if}

<style>
  a.note { align-items: center; font-weight: 400; text-decoration: none; }
  a > span { flex: 1; }
  b { white-space: nowrap; }
  @media (max-width: 40rem) {
    a.note { font-size: .8rem; }
    b span { display: none; }
  }
</style>
