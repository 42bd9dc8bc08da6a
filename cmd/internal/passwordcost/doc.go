// Package passwordcost says what a password's hash costs in this program. Whoever makes a hasher calls Get.
//
// The tests' builds call LowerForTests. No setting, flag or variable leads to that function, and the shipped program lacks it.
package passwordcost
