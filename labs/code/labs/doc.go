package labs

// This file makes the changes that ddsctl needs in a lab's Compose project after it is loaded.
