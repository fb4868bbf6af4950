package main

import (
	"fmt"
	"slices"
)

// firstLab asks the first question of the home page.
const firstLab = "sharded-redis"

// tourOf returns the labs whose scenes the home page plays: the first lab, and then the rest of the short path.
func tourOf(pages []labPage) ([]labPage, error) {
	var tour []labPage
	for _, page := range pages {
		page.Casts = page.Folder() + "/"
		if page.Slug == firstLab {
			tour = slices.Insert(tour, 0, page)
		} else if page.ShortPath {
			tour = append(tour, page)
		}
	}
	if len(tour) == 0 || tour[0].Slug != firstLab {
		return nil, fmt.Errorf("the home page needs the lab %s", firstLab)
	}
	return tour, nil
}

// addHome replaces the README, which is for readers with a checkout, with a page for visitors.
func (site files) addHome(pages []labPage) error {
	tour, err := tourOf(pages)
	if err != nil {
		return err
	}
	site[homePage], err = render("home.tmpl", struct {
		Tour []labPage
		Labs int
	}{tour, len(pages)})
	return err
}
