import {
  ArrowLeftRight, Bus, ChartColumn, FileText, FileUp, Globe, House, type IconNode, List, ScanFace, ScrollText, Server, Ship, Siren,
  SlidersHorizontal, UserSearch,
} from 'lucide'
import './sections.css'

/** The icons of the screens, by their addresses. Officers have neither icons nor sections, so both are loaded later. */
export const icons: Record<string, IconNode> = {
  today: House, second: UserSearch, search: ScanFace, reports: ArrowLeftRight, manifest: Bus, objects: Ship, entries: List,
  documents: FileText, partners: Globe, imports: FileUp, accounts: SlidersHorizontal, nodes: Server, figures: ChartColumn, cases: Siren,
  log: ScrollText,
}
