/** How many days ahead an end or a review is due. The node counts by the same watchlist.HorizonDays. */
export const horizonDays = 30
