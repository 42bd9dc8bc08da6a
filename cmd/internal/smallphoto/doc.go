// Package smallphoto makes the small copies of listed photos that edge posts hold. Maker.Make cuts a photo down to the enrolled
// person's head, so that the few bytes go to what an officer compares. CutHead gives the heads on a handover page one size.
package smallphoto
