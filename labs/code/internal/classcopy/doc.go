// Package classcopy decides what students get of a lecturer's lab. It is the code behind labs.InitForClass.
package classcopy
